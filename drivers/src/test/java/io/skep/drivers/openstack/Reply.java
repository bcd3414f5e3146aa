package io.skep.drivers.openstack;

import java.util.Map;

/** A response from a mock OpenStack service. An empty map means that the response has no body. */
record Reply(int status, Map<String, ?> body) {

    static Reply of(int status, String name, Object value) {
        return new Reply(status, Map.of(name, value));
    }

    static Reply empty(int status) {
        return new Reply(status, Map.of());
    }

    /** An error response, thrown from wherever the mock detects the error. */
    @SuppressWarnings("serial") // never serialized
    static final class ApiError extends RuntimeException {
        final transient Reply reply;

        private ApiError(Reply reply) {
            super(reply.toString());
            this.reply = reply;
        }
    }

    /** Returns an error in Nova's format: one object, named after the kind of fault. */
    static ApiError novaError(int status, String fault, String message) {
        return new ApiError(of(status, fault, Map.of("code", status, "message", message)));
    }

    /** Returns an error in Neutron's format. */
    static ApiError neutronError(int status, String type, String message) {
        return new ApiError(of(status, "NeutronError", Map.of("type", type, "message", message, "detail", "")));
    }

    /** Returns an error in Keystone's format. */
    static ApiError keystoneError(int status, String title, String message) {
        return new ApiError(of(status, "error", Map.of("code", status, "title", title, "message", message)));
    }
}
