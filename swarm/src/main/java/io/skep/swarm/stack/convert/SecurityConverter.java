package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.SecurityOption;
import io.skep.swarm.compose.yaml.YamlNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code security_opt}, as far as a swarm's {@code privileges} go. What says the usual is left out. */
final class SecurityConverter {

    private static final String KEY = "security_opt";
    private static final Set<String> PARTS_OF_A_LABEL = Set.of("user", "role", "type", "level");

    private SecurityConverter() {}

    static void lower(ComposeService written) {
        for (YamlNode item : written.service().get(KEY).map(YamlNode::items).orElse(List.of())) {
            SourceRange place = item.range();
            SecurityOption option = SecurityOption.parse(YamlNode.text(item).orElse(""));
            boolean known = switch (option.name()) {
                case "no-new-privileges" -> noNewPrivileges(written, option.value(), place);
                case "apparmor" -> apparmor(written, option.value(), place);
                case "seccomp" -> seccomp(written, option, place);
                case "label" -> label(written, SecurityOption.parse(option.value()), place);
                default -> false;
            };
            if (!known) {
                String text = YamlNode.text(item).orElse("");
                written.leftOut(KEY, "A swarm's service has no such setting as \"" + text + "\".", place);
            }
        }
    }

    private static boolean noNewPrivileges(ComposeService written, String value, SourceRange place) {
        if (!value.equals("false")) {
            put(written, "no_new_privileges", Values.bool(true), place);
        }
        return true;
    }

    /** There is the engine's own profile, or none. */
    private static boolean apparmor(ComposeService written, String value, SourceRange place) {
        if (value.equals("unconfined")) {
            put(written, "apparmor", Values.text("disabled"), place);
        }
        return value.equals("unconfined") || value.equals("docker-default");
    }

    private static boolean seccomp(ComposeService written, SecurityOption option, SourceRange place) {
        if (option.value().equals("unconfined")) {
            put(written, "seccomp", "mode", Values.text("unconfined"), place);
        } else if (option.namesFile()) {
            written.stack().reading().bytes(option.value(), place).ifPresent(profile -> {
                put(written, "seccomp", "mode", Values.text("custom"), place);
                put(written, "seccomp", "profile", Values.text(new String(profile, StandardCharsets.UTF_8)), place);
            });
        }
        return true;
    }

    /** Of SELinux's label a part is said, {@code type:svirt_apache_t}, or that there is to be none. */
    private static boolean label(ComposeService written, SecurityOption part, SourceRange place) {
        if (part.name().equals("disable")) {
            put(written, "selinux", "disable", Values.bool(true), place);
            return true;
        }
        boolean known = PARTS_OF_A_LABEL.contains(part.name());
        if (known) {
            put(written, "selinux", part.name(), Values.text(part.value()), place);
        }
        return known;
    }

    private static void put(ComposeService written, String attribute, Value value, SourceRange place) {
        privileges(written, place).ifPresent(draft -> draft.put(attribute, value, KEY, place));
    }

    private static void put(ComposeService written, String block, String attribute, Value value, SourceRange place) {
        privileges(written, place)
                .flatMap(draft -> draft.block(block, KEY, place))
                .ifPresent(draft -> draft.put(attribute, value, KEY, place));
    }

    private static Optional<BlockDraft> privileges(ComposeService written, SourceRange place) {
        return written.draft().block("privileges", KEY, place);
    }
}
