package io.skep.swarm.document;

import tools.jackson.databind.JsonNode;

/** A service, network, volume, secret or config, as an engine reports it. */
public interface SwarmObject {

    String id();

    String name();

    /** Returns all labels, including those that say which topology owns the object. */
    JsonNode labels();
}
