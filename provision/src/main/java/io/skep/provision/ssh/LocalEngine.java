package io.skep.provision.ssh;

/**
 * Points the docker CLI in skep's own commands at the host's local engine. Commands that a user supplies are not
 * affected.
 */
final class LocalEngine {

    /**
     * The shell prefix that selects the engine. DOCKER_HOST overrides root's current context; the other variables may
     * come from /etc/environment.
     */
    static final String SELECT_SCRIPT =
            "unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_API_VERSION; export DOCKER_HOST=unix:///var/run/docker.sock";

    private LocalEngine() {}
}
