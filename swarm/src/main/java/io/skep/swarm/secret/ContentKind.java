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

    private final String keyword;
    private final String path;
    private final int maxBytes;

    ContentKind(String keyword, String path, int maxBytes) {
        this.keyword = keyword;
        this.path = path;
        this.maxBytes = maxBytes;
    }

    /** Returns the kind of a secret's or config's address. */
    static ContentKind of(Address address) {
        return address.kind().equals(SECRET.keyword) ? SECRET : CONFIG;
    }

    /** Returns the resource kind in addresses, which is also the block's keyword. */
    public String keyword() {
        return keyword;
    }

    /** Returns the API path that lists all objects of this kind. */
    ApiPath listPath() {
        return ApiPath.to(path);
    }

    ApiPath createPath() {
        return ApiPath.to(path + "/create");
    }

    ApiPath objectPath(String id) {
        return ApiPath.to(path, id);
    }

    ApiPath updatePath(String id) {
        return ApiPath.to(path, id, "update");
    }

    /** Returns the maximum size of the content in bytes. */
    int maxBytes() {
        return maxBytes;
    }
}
