package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.SecurityOption;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.convert.UnsupportedKeys.Reason;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Converts the {@code security_opt} entries that a service's {@code privileges} can express. Entries that select the
 * default are omitted.
 */
final class SecurityConverter {

    private static final String KEY = "security_opt";
    private static final Set<String> SELINUX_FIELDS = Set.of("user", "role", "type", "level");

    private SecurityConverter() {}

    static void convert(ComposeService service) {
        for (YamlNode item : service.definition().items(KEY)) {
            SourceRange location = item.range();
            SecurityOption option = SecurityOption.parse(YamlNode.text(item).orElse(""));
            // Each method converts its option and returns whether a swarm supports it.
            boolean supported = switch (option.name()) {
                case "no-new-privileges" -> convertNoNewPrivileges(service, option.value(), location);
                case "apparmor" -> convertAppArmor(service, option.value(), location);
                case "seccomp" -> convertSeccomp(service, option, location);
                case "label" -> convertLabel(service, SecurityOption.parse(option.value()), location);
                default -> false;
            };
            if (!supported) {
                String text = "Swarm services do not support the option \""
                        + YamlNode.text(item).orElse("") + "\".";
                service.reportUnsupported(
                        KEY, option.name().equals("apparmor") ? Reason.isolation(text) : Reason.notice(text), location);
            }
        }
    }

    private static boolean convertNoNewPrivileges(ComposeService service, String value, SourceRange location) {
        if (!value.equals("false")) {
            put(service, "no_new_privileges", Values.bool(true), location);
        }
        return true;
    }

    /**
     * Converts an AppArmor option and returns whether it is supported. A swarm offers only the engine's default profile
     * or none.
     */
    private static boolean convertAppArmor(ComposeService service, String value, SourceRange location) {
        if (value.equals("unconfined")) {
            put(service, "apparmor", Values.text("disabled"), location);
        }
        return value.equals("unconfined") || value.equals("docker-default");
    }

    private static boolean convertSeccomp(ComposeService service, SecurityOption option, SourceRange location) {
        if (option.value().equals("unconfined")) {
            put(service, "seccomp", "mode", Values.text("unconfined"), location);
        } else if (option.isProfileFile()) {
            service.stack().reader().readBytes(option.value(), location).ifPresent(profile -> {
                put(service, "seccomp", "mode", Values.text("custom"), location);
                put(service, "seccomp", "profile", Values.text(new String(profile, StandardCharsets.UTF_8)), location);
            });
        }
        return true;
    }

    /**
     * Converts an SELinux label option, which either sets one field, such as {@code type:svirt_apache_t}, or disables
     * labeling. Returns whether it is supported.
     */
    private static boolean convertLabel(ComposeService service, SecurityOption field, SourceRange location) {
        if (field.name().equals("disable")) {
            put(service, "selinux", "disable", Values.bool(true), location);
            return true;
        }
        boolean supported = SELINUX_FIELDS.contains(field.name());
        if (supported) {
            put(service, "selinux", field.name(), Values.text(field.value()), location);
        }
        return supported;
    }

    private static void put(ComposeService service, String attribute, Value value, SourceRange location) {
        service.draft().block("privileges", KEY, location).put(attribute, value, KEY, location);
    }

    private static void put(ComposeService service, String block, String attribute, Value value, SourceRange location) {
        service.draft()
                .block("privileges", KEY, location)
                .block(block, KEY, location)
                .put(attribute, value, KEY, location);
    }
}
