package io.skep.swarm.engineapi;

import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A read-write Engine API client for one host, for use by apply steps. Thread-safe. */
public final class EngineApi extends EngineReader {

    private static final Duration USUAL = Duration.ofSeconds(90);
    private static final Duration PULL = Duration.ofMinutes(10);
    private static final int TRIES = 6;

    /** Creates a client. The name {@code host} is used in messages. */
    public EngineApi(String host, Connection connection) {
        super(host, connection);
    }

    /** Creates a client for the same engine as an existing reader, reusing its negotiated API version. */
    public EngineApi(String host, Connection connection, EngineReader known) {
        super(host, connection, known);
    }

    /** Posts a document and returns the response, or a missing node if the response is empty. */
    public JsonNode post(ApiPath route, JsonNode body) throws RemoteException, InterruptedException {
        return call("POST", route, EngineJson.write(body), USUAL);
    }

    /** Posts a document with the registry credentials that the swarm passes to its nodes, and returns the response. */
    public JsonNode post(ApiPath route, JsonNode body, RegistryAuth auth) throws RemoteException, InterruptedException {
        return call("POST", route, EngineJson.write(body), auth, USUAL);
    }

    /** Sends a POST request without a body. */
    public JsonNode post(ApiPath route) throws RemoteException, InterruptedException {
        return call("POST", route, "", USUAL);
    }

    /** Pulls an image. Fails if the engine reports an error in the progress stream. */
    public void pull(String image, RegistryAuth auth) throws RemoteException, InterruptedException {
        ApiPath route = ApiPath.to("/images/create").with("fromImage", image);
        List<String> errors = new ArrayList<>();
        follow(new ApiRequest("POST", versioned(route), "", auth), PULL, line -> {
            String error = line.path("error").asString("");
            if (!error.isEmpty()) {
                errors.add(error);
            }
            return true;
        });
        if (!errors.isEmpty()) {
            throw new RemoteException(host() + ": " + String.join("; ", errors), false);
        }
    }

    /** Posts a document and streams the output like {@link #hear}. Used for the output of a command in a container. */
    public void post(ApiPath route, JsonNode body, Duration limit, MultiplexedStream.Hearing hearing)
            throws RemoteException, InterruptedException {
        hear(new ApiRequest("POST", versioned(route), EngineJson.write(body)), false, limit, hearing);
    }

    /** Replaces the object at a path. */
    public void put(ApiPath route, JsonNode body) throws RemoteException, InterruptedException {
        call("PUT", route, EngineJson.write(body), USUAL);
    }

    /** Deletes the object at a path. Succeeds if the object does not exist. */
    public void delete(ApiPath route) throws RemoteException, InterruptedException {
        try {
            call("DELETE", route, "", USUAL);
        } catch (EngineError error) {
            if (error.status() != 404) {
                throw error;
            }
        }
    }

    /**
     * Reads the object at {@code readPath}, patches its {@code Spec} and posts it to {@code writePath} with the version
     * that was read. A concurrent update causes a new read and patch. Nothing is sent if the patch changes nothing.
     *
     * @return whether an update was sent
     */
    public boolean revise(ApiPath read, ApiPath write, UnaryOperator<ObjectNode> patch)
            throws RemoteException, InterruptedException {
        return revise(read, write, (_, spec) -> patch.apply(spec), _ -> false);
    }

    /**
     * Updates a spec with a patch that also receives the whole object. An object that matches {@code forceSend} is sent
     * even if it is unchanged.
     */
    public boolean revise(ApiPath read, ApiPath write, BinaryOperator<ObjectNode> patch, Predicate<ObjectNode> restless)
            throws RemoteException, InterruptedException {
        return revise(read, write, patch, restless, RegistryAuth.NONE);
    }

    /** Updates a spec and also sends the registry credentials that the swarm passes to its nodes. */
    public boolean revise(
            ApiPath read,
            ApiPath write,
            BinaryOperator<ObjectNode> patch,
            Predicate<ObjectNode> restless,
            RegistryAuth auth)
            throws RemoteException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            ObjectNode current = object(read);
            JsonNode spec = current.path("Spec");
            ObjectNode wanted = patch.apply(current, spec.isObject() ? (ObjectNode) spec.deepCopy() : EngineJson.object());
            if (EngineJson.same(wanted, spec) && !restless.test(current)) {
                return false;
            }
            String version = current.path("Version").path("Index").asString("0");
            try {
                post(write.with("version", version), wanted, auth);
                return true;
            } catch (EngineError error) {
                if (!error.outOfSequence() || attempt == TRIES) {
                    throw error;
                }
            }
        }
    }
}
