package io.skep.cli.scenarios.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives shapes a stack whose services have volumes that no block declares. The setting {@code stack} is its label, and one such as
 * {@code in-store=1} adds a service with that many replicas. Each gets passwords under harmless names
 * from {@code .env}, an env file and the shell. Shapes have no directory, so the Compose files are in temporary ones.
 */
public final class DataStack {

    public static final List<Member> MEMBERS = List.of(
            new Member("store", "img:", "/data", "[\"%s:/data\"]"),
            new Member("gallery", ServiceData.IMAGE_WITH_VOLUME, ServiceData.IMAGE_VOLUME, "[]"),
            new Member("wiki", "img:", "/pages", "[\"/pages\"]"),
            new Member("cache", ServiceData.IMAGE_WITH_VOLUME, ServiceData.IMAGE_VOLUME, "[]"));

    private static final Map<String, Path> FILES = new ConcurrentHashMap<>();

    /**
     * A service that the stack can have.
     *
     * @param image the name of its image, up to the release's number
     * @param path where it writes
     * @param volumes its Compose key of that name, with a place for the key of the named volume
     */
    public record Member(String name, String image, String path, String volumes) {

        String replicas(TopologyShape shape) {
            return shape.setting("in-" + name);
        }

        private String toYaml(TopologyShape shape) {
            return """
                  %1$s:
                    image: "%2$s${TAG_%1$s}"
                    command: [serve, "--url=db://app:${COLOR}@db"]
                    environment: [COLOR, SHAPE]
                    env_file: more.env
                    volumes: %3$s
                    stop_grace_period: "${GRACE}"
                    deploy: { replicas: %4$s, placement: { constraints: ["node.role==worker"] } }
                """.formatted(name, image, volumes.formatted(shape.label("rows")), replicas(shape));
        }
    }

    private DataStack() {}

    /** Returns the services that a shape's stack has. */
    static List<Member> membersOf(TopologyShape shape) {
        return MEMBERS.stream()
                .filter(member -> !shape.setting("stack").isEmpty()
                        && !member.replicas(shape).isEmpty())
                .toList();
    }

    /** Returns the stack's block, or nothing if it has no services. */
    static String render(TopologyShape shape) {
        List<Member> members = membersOf(shape);
        if (members.isEmpty()) {
            return "";
        }
        String services = members.stream().map(member -> member.toYaml(shape)).collect(Collectors.joining());
        String tags = members.stream()
                .map(member -> "TAG_%s = \"%s\", "
                        .formatted(member.name(), shape.settings().getOrDefault("tag-" + member.name(), "1")))
                .collect(Collectors.joining());
        return "stack \"%s\" {\n  compose = \"%s\"\n  environment = { %sGRACE = \"%s\" }\n%s}\n"
                .formatted(
                        shape.setting("stack"),
                        FILES.computeIfAbsent(
                                "services:\n" + services + "volumes:\n  " + shape.label("rows") + ":\n",
                                DataStack::write),
                        tags,
                        shape.settings().getOrDefault("grace", "10s"),
                        shape.setting("adapt").isEmpty() ? "" : "  adapt { version = 2 }\n");
    }

    private static Path write(String text) {
        try {
            Path directory = Files.createTempDirectory("skep-stack");
            Path compose = Files.writeString(directory.resolve("compose.yaml"), text);
            directory.toFile().deleteOnExit();
            Path dotEnv =
                    Files.writeString(directory.resolve(".env"), "COLOR=" + TopologyShape.SECRET_PREFIX + "red\n");
            Path more =
                    Files.writeString(directory.resolve("more.env"), "SIZE=" + TopologyShape.SECRET_PREFIX + "large\n");
            Stream.of(compose, dotEnv, more).forEach(path -> path.toFile().deleteOnExit());
            return compose;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
