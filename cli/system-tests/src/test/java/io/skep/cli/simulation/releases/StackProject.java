package io.skep.cli.simulation.releases;

import io.skep.cli.scenarios.harness.TopologyShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files of the stack {@code shop}, as the settings of a shape describe them:
 *
 * <ul>
 * <li>{@code web} and {@code worker} are the tags of their images. The tasks of a tag that ends in {@code -bad} crash.
 * <li>{@code COLOR} is a variable of both, {@code SIZE} one of web, {@code token} their secret, and {@code replicas} web's.
 * <li>{@code order} is web's update order, {@code migrate} adds a job with web's image that web waits for, {@code agent}
 *     adds a global service with the worker's image, and {@code keep_image} is the stack's field.
 * </ul>
 */
record StackProject(TopologyShape shape) {
    static final String REGISTRY = "registry.example.com";

    private static final String DEFAULTS =
            ":web=1 :worker=1 :COLOR=1 :token=1 :replicas=2 :order=stop-first :keep_image=false ";

    static StackProject of(String settings) {
        return new StackProject(TopologyShape.parse(DEFAULTS + settings));
    }

    StackProject edited(String settings) {
        return of(shape + " " + settings);
    }

    /** Returns the image of web or of the worker. */
    static String image(String service, String tag) {
        return REGISTRY + "/" + service + ":" + tag;
    }

    static boolean crashes(String image) {
        return image.endsWith("-bad");
    }

    StackValues values() {
        Map<String, String> values = new TreeMap<>();
        for (String service : List.of("web", "worker")) {
            values.put(service + ".image", imageOf(service));
            values.put(service + ".COLOR", shape.setting("COLOR"));
            values.put(service + ".token", shape.setting("token"));
        }
        values.put("web.SIZE", shape.setting("SIZE"));
        values.put("web.replicas", shape.setting("replicas"));
        values.put("agent.image", has("agent") ? imageOf("worker") : "");
        values.values().removeIf(String::isEmpty);
        return StackValues.of(values);
    }

    void writeTo(Path directory) throws IOException {
        TopologyShape hosts = new TopologyShape(shape.hosts(), new TreeMap<>(), new TreeMap<>());
        Files.writeString(directory.resolve("main.hcl"), hosts.toHcl() + """
                stack "shop" {
                  compose    = "compose.yaml"
                  keep_image = %s
                }
                """.formatted(shape.setting("keep_image")));
        Files.writeString(directory.resolve("token.txt"), TopologyShape.SECRET_PREFIX + shape.setting("token"));
        Files.writeString(directory.resolve("compose.yaml"), compose());
    }

    private String compose() {
        String services = """
                secrets:
                  token: { file: token.txt }
                services:
                  worker:
                    image: %s
                    environment: { COLOR: "%s" }
                    secrets: [token]
                  web:
                    image: %s
                    environment: { COLOR: "%2$s"%s }
                    secrets: [token]
                    deploy: { replicas: %s, update_config: { order: %s } }
                """.formatted(
                        imageOf("worker"),
                        shape.setting("COLOR"),
                        imageOf("web"),
                        has("SIZE") ? ", SIZE: \"" + shape.setting("SIZE") + "\"" : "",
                        shape.setting("replicas"),
                        shape.setting("order"));
        String migration = """
                    depends_on: { migrate: { condition: service_completed_successfully } }
                  migrate:
                    image: %s
                    deploy: { mode: replicated-job, restart_policy: { condition: none } }
                """.formatted(imageOf("web"));
        String agent = """
                  agent:
                    image: %s
                    deploy: { mode: global }
                """.formatted(imageOf("worker"));
        return services + (has("migrate") ? migration : "") + (has("agent") ? agent : "");
    }

    private String imageOf(String service) {
        return image(service, shape.setting(service));
    }

    private boolean has(String setting) {
        return !shape.setting(setting).isEmpty();
    }
}
