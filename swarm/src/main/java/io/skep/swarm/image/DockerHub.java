package io.skep.swarm.image;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Scripts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks Docker Hub for a tag's digest with a HEAD request. An engine would download the manifest, which Docker Hub counts
 * against the pull limit of the host's address.
 */
public record DockerHub(String tokenUrl, String registryUrl) {
    public static final DockerHub PUBLIC =
            new DockerHub("https://auth.docker.io/token?service=registry.docker.io", "https://registry-1.docker.io");

    private static final String SCRIPT = Scripts.load(DockerHub.class, "tag-digest.sh");
    private static final Pattern DIGEST = Pattern.compile("(?im)^docker-content-digest: *(\\S+)");

    /** Returns the command with which a host asks. */
    public Command digestQuery(ImageName image, Optional<RegistryCredentials> credentials) {
        String name = image.repository().replaceFirst("^(index\\.)?docker\\.io/", "");
        String path = name.contains("/") ? name : "library/" + name;
        String login = credentials
                .filter(found -> found.revealToken().isEmpty())
                .map(found -> (found.user() + ":" + found.revealPassword()).getBytes(StandardCharsets.UTF_8))
                .map(bytes ->
                        "header = \"Authorization: Basic " + Base64.getEncoder().encodeToString(bytes) + "\"\n")
                .orElse("\n");
        return Command.readOnly(
                        "sh",
                        "-c",
                        SCRIPT,
                        "tag-digest",
                        tokenUrl + "&scope=repository:" + path + ":pull",
                        registryUrl + "/v2/" + path + "/manifests/" + image.tag())
                .withInput(login.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a command is a {@link #digestQuery}. */
    public static boolean isDigestQuery(Command command) {
        return command.line().contains(" tag-digest ");
    }

    /** Returns the digest in the answer. There is none if the host has no {@code curl}, or no direct way to Docker Hub. */
    static Optional<String> digestIn(CommandResult answer) {
        return DIGEST.matcher(answer.stdout())
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }
}
