package io.skep.drivers.openstack;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.data.YamlInput;
import io.skep.plans.text.UserFiles;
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
 * Reads the cloud that {@code OS_CLOUD} names from {@code clouds.yaml} and {@code secure.yaml}, and converts it to the
 * equivalent {@code OS_*} variables. Error messages never quote these files, because they contain passwords. Source:
 * openstacksdk, "Configuring OpenStack SDK Applications".
 */
record CloudsFile(Map<String, String> environment) {

    /**
     * Returns the variables from the files, or the environment if it sets {@code OS_AUTH_URL} or names no cloud. The
     * files are never combined with a URL from the environment, so a password is not sent to the wrong cloud.
     *
     * @throws UserError if the files do not define the cloud
     */
    Map<String, String> variables() {
        String cloud = environment.getOrDefault("OS_CLOUD", "");
        if (cloud.isBlank() || !environment.getOrDefault("OS_AUTH_URL", "").isBlank()) {
            return environment;
        }
        TreeMap<String, String> variables = new TreeMap<>();
        findFile("OS_CLIENT_CONFIG_FILE", "clouds").ifPresent(file -> addVariables(readCloud(file, cloud), variables));
        findFile("OS_CLIENT_SECURE_FILE", "secure").ifPresent(file -> addVariables(readCloud(file, cloud), variables));
        if (variables.isEmpty()) {
            throw new UserError("OS_CLOUD is \"" + cloud + "\", but no clouds.yaml defines that cloud. skep searched "
                    + searchDirectories() + ". Download the file from API Access in the cloud's dashboard.");
        }
        for (String name : List.of("OS_PASSWORD", "OS_REGION_NAME", "OS_CACERT")) {
            Optional.ofNullable(environment.get(name)).ifPresent(value -> variables.putIfAbsent(name, value));
        }
        return variables;
    }

    private List<Path> searchDirectories() {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        String config = environment.getOrDefault("XDG_CONFIG_HOME", home + "/.config");
        return List.of(Path.of("").toAbsolutePath(), Path.of(config, "openstack"), Path.of("/etc/openstack"));
    }

    private Optional<Path> findFile(String variable, String name) {
        Stream<Path> defaultPaths = searchDirectories().stream()
                .flatMap(directory -> Stream.of(directory.resolve(name + ".yaml"), directory.resolve(name + ".yml")));
        return Stream.concat(Stream.ofNullable(environment.get(variable)).map(Path::of), defaultPaths)
                .filter(Files::exists)
                .findFirst();
    }

    private static Map<?, ?> readCloud(Path file, String name) {
        try {
            return YamlInput.load(UserFiles.readText(file), new JsonSchema()) instanceof Map<?, ?> root
                            && root.get("clouds") instanceof Map<?, ?> clouds
                            && clouds.get(name) instanceof Map<?, ?> cloud
                    ? cloud
                    : Map.of();
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + e, e);
        } catch (YamlEngineException e) {
            String position = e instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark()
                            .map(mark -> ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1))
                            .orElse("")
                    : "";
            throw new UserError(file + position + ": invalid YAML.");
        }
    }

    private static void addVariables(Map<?, ?> settings, Map<String, String> variables) {
        settings.forEach((key, value) -> {
            if (value instanceof String || value instanceof Number) {
                variables.put("OS_" + String.valueOf(key).toUpperCase(Locale.ROOT), value.toString());
            } else if ("auth".equals(key) && value instanceof Map<?, ?> auth) {
                addVariables(auth, variables);
            }
        });
    }
}
