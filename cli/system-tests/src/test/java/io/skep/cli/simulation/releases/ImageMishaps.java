package io.skep.cli.simulation.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Pushes the images of a {@link ReleaseRun} to a registry with a login, takes them away, and knows which can be had. */
final class ImageMishaps {
    private final SimulatedWorld world;
    private final Path dockerConfig;
    private final Map<String, String> withDigest = new HashMap<>();
    private final Set<String> deleted = new HashSet<>();
    private boolean isReachable = true;
    private boolean isLoggedIn;
    private int passwords;

    ImageMishaps(SimulatedWorld world, Path dockerConfig) throws IOException {
        this.world = world;
        this.dockerConfig = dockerConfig;
        expireLogin();
        logIn();
    }

    /** Pushes the images that are new. */
    void push(StackValues files) {
        for (String image : files.images().byKey().values()) {
            String pushed = withDigest.computeIfAbsent(
                    image, _ -> image + "@" + world.registry().push(image));
            if (StackProject.crashes(image)) {
                world.swarms().forEach(swarm -> swarm.crashes(image, "panic"));
                world.swarms().forEach(swarm -> swarm.crashes(pushed, "panic"));
            }
        }
    }

    void perform(String verb, String argument) throws IOException {
        switch (verb) {
            case "outage" -> {
                isReachable = false;
                if (argument.isEmpty()) {
                    world.registry().takeDown();
                } else {
                    world.registry().cutOff(argument);
                }
            }
            case "delete" -> {
                String image = StackProject.REGISTRY + "/" + argument;
                if (withDigest.containsKey(image)) {
                    deleted.add(image);
                    world.registry().removeImage(image);
                }
            }
            case "expire" -> expireLogin();
            case "logout" -> {
                isLoggedIn = false;
                Files.deleteIfExists(dockerConfig.resolve("config.json"));
            }
            case "login" -> logIn();
            case "prune" -> world.names().forEach(host -> world.engine(host).pruneImages());
            case "repair" -> {
                isReachable = true;
                world.registry().bringBack();
                logIn();
            }
            default -> throw new IllegalArgumentException("unknown operation: " + verb);
        }
    }

    /** Returns whether every node has each of the images, or can pull it with the user's login. */
    boolean canBeHad(StackValues values) {
        return values.images().byKey().values().stream()
                .allMatch(image -> (isReachable && isLoggedIn && !deleted.contains(image))
                        || world.names().stream()
                                .allMatch(host ->
                                        world.engine(host).images().has(withDigest.getOrDefault(image, image))));
    }

    private void expireLogin() {
        passwords++;
        isLoggedIn = false;
        world.registry().requireLogin("ci", TopologyShape.SECRET_PREFIX + passwords);
    }

    private void logIn() throws IOException {
        isLoggedIn = true;
        String login = "ci:" + TopologyShape.SECRET_PREFIX + passwords;
        Files.writeString(
                dockerConfig.resolve("config.json"),
                "{\"auths\":{\"%s\":{\"auth\":\"%s\"}}}"
                        .formatted(StackProject.REGISTRY, Base64.getEncoder().encodeToString(login.getBytes(UTF_8))));
    }
}
