package io.skep.plans.backends.remote;

import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A type of remote state backend, configured by a block inside {@code skep { state { ... } }}. */
public interface BackendType {

    /** Returns the name of the block. */
    String name();

    /** Returns the attributes that the block accepts. */
    Set<String> attributes();

    /** Returns the attributes that the block requires. */
    Set<String> requiredAttributes();

    /** Creates the backend that a block describes, without connecting to it. */
    RemoteBackend createBackend(BackendContext context);

    /** Returns the number of state generations to retain in the backend. */
    default int retainedGenerations() {
        return 10;
    }

    /**
     * The attributes of a backend block and the environment in which they are interpreted.
     *
     * @param topology the topology's name, with the workspace's name appended outside the default workspace
     * @param workspace the workspace's name, or {@code default}
     * @param services where a backend finds a client that is not on the class path
     * @param progress receives a message, from any thread, before each wait that the server asks for
     */
    record BackendContext(
            Map<String, String> attributes,
            String topology,
            String workspace,
            Map<String, String> environment,
            BackendServices services,
            Pace clock,
            Consumer<String> progress) {
        public BackendContext {
            attributes = Map.copyOf(attributes);
            environment = Map.copyOf(environment);
        }

        /** Returns a context for the given block, topology and workspace in the same environment. */
        public BackendContext withBlock(Map<String, String> block, String topologyName, String workspaceName) {
            return new BackendContext(block, topologyName, workspaceName, environment, services, clock, progress);
        }

        /**
         * Returns the key that distinguishes this state from others in the same backend: the {@code key} attribute, or
         * else the topology's name. Both get the workspace's suffix, so two workspaces never share a state.
         */
        public String key() {
            return Optional.ofNullable(attributes.get("key"))
                    .map(this::withWorkspaceSuffix)
                    .orElse(topology);
        }

        /** Returns a configured location with the workspace's name appended, or unchanged in the default workspace. */
        public String withWorkspaceSuffix(String location) {
            return workspace.equals("default") ? location : location.replaceAll("/+$", "") + "-" + workspace;
        }

        /** Returns a required attribute. */
        public String attribute(String name) {
            return Optional.ofNullable(attributes.get(name)).orElseThrow(() -> new IllegalArgumentException(name));
        }

        /** Returns an attribute, or the default value if it is not set. */
        public String attribute(String name, String defaultValue) {
            return attributes.getOrDefault(name, defaultValue);
        }

        /**
         * Returns an attribute as a URL, or empty if it is not set.
         *
         * @throws UserError if the value is not an HTTP or HTTPS URL
         */
        public Optional<URI> address(String name) {
            return Optional.ofNullable(attributes.get(name)).map(text -> {
                try {
                    URI address = URI.create(text);
                    if (address.getHost() != null
                            && ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))) {
                        return address;
                    }
                } catch (IllegalArgumentException e) {
                    throw new UserError(name + " is not a valid URL: " + e.getMessage(), e);
                }
                throw new UserError(name + " must be a URL such as https://state.example.org/shop.");
            });
        }
    }
}
