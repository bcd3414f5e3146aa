package io.skep.drivers.openstack;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.data.YamlInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * The cloud that {@code OS_CLOUD} names in {@code clouds.yaml}, with what {@code secure.yaml} adds, as the OS_ variables that mean the same. Source:
 * openstacksdk, "Configuring OpenStack SDK Applications". No message quotes a file: it holds passwords.
 */
record CloudsFile(Map<String, String> environment) {

    /**
     * What the files say, or the environment where it names a cloud by its address: never both, so that no password is told to another cloud than its
     * own. A {@link UserError} where the files do not have that cloud.
     */
    Map<String, String> variables() {
        String cloud = environment.getOrDefault("OS_CLOUD", "");
        if (cloud.isBlank() || !environment.getOrDefault("OS_AUTH_URL", "").isBlank()) {
            return environment;
        }
        TreeMap<String, String> variables = new TreeMap<>();
        find("OS_CLIENT_CONFIG_FILE", "clouds").ifPresent(file -> add(cloud(file, cloud), variables));
        find("OS_CLIENT_SECURE_FILE", "secure").ifPresent(file -> add(cloud(file, cloud), variables));
        if (variables.isEmpty()) {
            throw new UserError("OS_CLOUD names \"" + cloud + "\", and no clouds.yaml has it; looked in " + folders()
                    + ". The cloud's dashboard gives one under API Access.");
        }
        for (String name : List.of("OS_PASSWORD", "OS_REGION_NAME", "OS_CACERT")) {
            Optional.ofNullable(environment.get(name)).ifPresent(value -> variables.putIfAbsent(name, value));
        }
        return variables;
    }

    private List<Path> folders() {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        String config = environment.getOrDefault("XDG_CONFIG_HOME", home + "/.config");
        return List.of(Path.of("").toAbsolutePath(), Path.of(config, "openstack"), Path.of("/etc/openstack"));
    }

    private Optional<Path> find(String variable, String name) {
        Stream<Path> usual = folders().stream()
                .flatMap(folder -> Stream.of(folder.resolve(name + ".yaml"), folder.resolve(name + ".yml")));
        return Stream.concat(Stream.ofNullable(environment.get(variable)).map(Path::of), usual)
                .filter(Files::exists)
                .findFirst();
    }

    private static Map<?, ?> cloud(Path file, String name) {
        try {
            return YamlInput.load(Files.readString(file), new JsonSchema()) instanceof Map<?, ?> all
                            && all.get("clouds") instanceof Map<?, ?> clouds
                            && clouds.get(name) instanceof Map<?, ?> cloud
                    ? cloud
                    : Map.of();
        } catch (IOException unreadable) {
            throw new UserError(file + " cannot be read: " + unreadable, unreadable);
        } catch (YamlEngineException broken) {
            String place = broken instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark()
                            .map(mark -> ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1))
                            .orElse("")
                    : "";
            throw new UserError(file + place + ": this is not YAML.");
        }
    }

    private static void add(Map<?, ?> settings, Map<String, String> variables) {
        settings.forEach((key, value) -> {
            if (value instanceof String || value instanceof Number) {
                variables.put("OS_" + String.valueOf(key).toUpperCase(Locale.ROOT), value.toString());
            } else if ("auth".equals(key) && value instanceof Map<?, ?> auth) {
                add(auth, variables);
            }
        });
    }
}
