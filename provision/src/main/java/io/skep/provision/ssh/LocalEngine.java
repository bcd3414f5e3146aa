package io.skep.provision.ssh;

/** Keeps the docker client in skep's own commands on the host's engine. Commands that a user types are left as they are. */
final class LocalEngine {

    /** DOCKER_HOST takes precedence over root's current context; the other variables may come from /etc/environment. */
    static final String SELECTED =
            "unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_API_VERSION; export DOCKER_HOST=unix:///var/run/docker.sock";

    private LocalEngine() {}
}
