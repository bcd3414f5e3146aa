package io.skep.swarm.secret;

import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;

/**
 * Distinguishes secrets from configs. The size limits are SwarmKit's: 500 KiB for a secret and 1000 KiB for a config.
 */
public enum ContentKind {
    /** Stored encrypted on the managers, mounted into tasks in memory, and never returned by the API. */
    SECRET("secret", "/secrets", 500 * 1024),
    /** Like a secret, but not confidential. */
    CONFIG("config", "/configs", 1000 * 1024);

    /** The output that holds the engine's ID of a secret or config. */
    public static final String ID = "content_id";

    private final String word;
    private final String path;
    private final int limit;

    ContentKind(String word, String path, int limit) {
        this.word = word;
        this.path = path;
        this.limit = limit;
    }

    /** Returns the kind of a secret's or config's address. */
    static ContentKind of(Address address) {
        return address.kind().equals(SECRET.word) ? SECRET : CONFIG;
    }

    /** Returns the resource kind in addresses, which is also the block's keyword. */
    public String word() {
        return word;
    }

    /** Returns the API path that lists all objects of this kind. */
    ApiPath all() {
        return ApiPath.to(path);
    }

    ApiPath creation() {
        return ApiPath.to(path + "/create");
    }

    ApiPath one(String id) {
        return ApiPath.to(path, id);
    }

    ApiPath update(String id) {
        return ApiPath.to(path, id, "update");
    }

    /** Returns the maximum size of the content in bytes. */
    int limit() {
        return limit;
    }
}
