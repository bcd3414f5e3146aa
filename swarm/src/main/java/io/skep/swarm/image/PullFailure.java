package io.skep.swarm.image;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineError;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why an engine could not pull or look up an image, and what cures that.
 *
 * @param answer the engine's message
 */
public record PullFailure(ImageName image, Cause cause, String answer) {

    /**
     * The causes, with Docker's words for them. The first match wins. The HTTP status is of no use: it differs by the
     * engine's version and image store, and a pull that has begun reports its error under the status 200.
     */
    public enum Cause {
        PLAIN_HTTP("HTTP response to HTTPS client|does not look like a TLS handshake"),
        UNKNOWN_AUTHORITY("certificate signed by unknown authority"),
        INVALID_CERTIFICATE("x509: "),
        CLIENT_CERTIFICATE("remote error: tls: (bad certificate|certificate required)"),
        RATE_LIMIT("toomanyrequests|too many requests|rate limit"),
        DISK_FULL("no space left on device"),
        UNREACHABLE("dial tcp|proxyconnect|connection (refused|reset)|no such host|i/o timeout|handshake timeout"
                + "|Client\\.Timeout|deadline exceeded|\\bEOF\\b|\\b5\\d\\d (Internal|Bad|Service|Gateway)"),
        PLATFORM("no matching manifest|no match for platform|does not (match|provide) the specified platform"),
        LOGIN("unauthorized(:|$)|\\b40[13] (Unauthorized|Forbidden)|denied:|access denied|no basic auth"
                + "|authentication required|authorization failed|insufficient_scope|error from registry: denied"),
        MISSING("manifest unknown|name unknown|not found(:|$)|\\b404 Not Found"),
        OTHER("");

        private final Pattern words;

        Cause(String words) {
            this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);
        }
    }

    /** Diagnoses the message of an engine, a task or a build. */
    public static PullFailure of(ImageName image, String answer) {
        Cause cause = Stream.of(Cause.values())
                .filter(candidate -> candidate.words.matcher(answer).find())
                .findFirst()
                .orElseThrow();
        return new PullFailure(image, cause, answer.strip().replaceAll("\\s*\\R\\s*", " "));
    }

    /** Diagnoses a failed request. A lost connection to the engine says nothing about the registry. */
    public static PullFailure of(ImageName image, RemoteException error) {
        return error instanceof EngineError refusal
                ? of(image, refusal.engineMessage())
                : new PullFailure(image, Cause.OTHER, FailureMessage.of(error));
    }

    /** Returns the error of a step whose pull has failed on a host. It is not retryable, and carries the cure. */
    public RemoteException toException(String host) {
        return new RemoteException(describe(host), /* retryable= */ false).advising(nextStep());
    }

    /** Returns the host, the image and the answer, as a clause. */
    public String describe(String host) {
        return host + " cannot pull " + image.brief() + ": " + answer;
    }

    public NextStep nextStep() {
        return NextStep.manual(cure());
    }

    /** Returns what the user can do, in sentences. */
    public String cure() {
        String registry = image.registry();
        return switch (cause) {
            case PLAIN_HTTP ->
                "The registry speaks plain HTTP. If the network is trusted, add insecure_registries = [\"" + registry
                        + "\"] to the engine blocks.";
            case UNKNOWN_AUTHORITY ->
                "The hosts do not trust the registry's CA. Add a top-level `file` block with path ="
                        + " \"/etc/docker/certs.d/" + registry + "/ca.crt\", and the CA's certificate as its content.";
            case INVALID_CERTIFICATE ->
                "Give " + registry + " a certificate that is valid now and has that name among its subject"
                        + " alternative names, and check the hosts' clocks.";
            case CLIENT_CERTIFICATE ->
                "The registry requires a client certificate. Add `file` blocks that write client.cert and client.key"
                        + " to /etc/docker/certs.d/" + registry + " on each host.";
            case RATE_LIMIT ->
                "The registry's rate limit is used up. Wait until it resets, or run `" + loginCommand()
                        + "` with an account that has a higher one.";
            case DISK_FULL -> "Free disk space on the host, for example with `docker image prune`.";
            case UNREACHABLE ->
                "Check that the registry " + registry + " is up, and that the engines can resolve and reach it.";
            case PLATFORM ->
                "Push the image for the node's platform too, or keep the service off that node with a constraint on"
                        + " node.platform.arch.";
            case LOGIN ->
                "Run `" + loginCommand() + "` on this machine, with an account that may pull " + image.repository()
                        + ". Check that name too: some registries answer in this way for one that does not exist.";
            case MISSING -> "Correct the image's name and tag, or push the image.";
            case OTHER ->
                "Check that the registry is up and has the image. For fresh credentials, run `" + loginCommand() + "`.";
        };
    }

    /** Like {@link #cure}, for the base image of a build. The topology does not configure the engine of this machine. */
    public String cureForBuild(boolean isLocal) {
        if (cause == Cause.PLATFORM) {
            return "Use a base image that exists for the build's platform.";
        } else if (isLocal && cause == Cause.PLAIN_HTTP) {
            return "The registry speaks plain HTTP. If the network is trusted, add " + image.registry()
                    + " to \"insecure-registries\" in the daemon.json of this machine's engine.";
        } else if (isLocal && cause == Cause.UNKNOWN_AUTHORITY) {
            return "This machine's engine does not trust the registry's CA. Copy the CA's certificate to"
                    + " /etc/docker/certs.d/" + image.registry() + "/ca.crt.";
        }
        return cure();
    }

    private String loginCommand() {
        return "docker login " + image.registry();
    }
}
