package io.skep.provision.engine.rules;

import io.skep.provision.engine.daemon.EngineStatus;

/** The versions of a host's engine and of its containerd. Each may be a constraint, and is empty if it is not known. */
record EngineVersions(String engine, String containerd) {

    static final EngineVersions UNKNOWN = new EngineVersions("", "");

    static EngineVersions of(EngineStatus status) {
        return new EngineVersions(status.version(), status.containerdVersion());
    }
}
