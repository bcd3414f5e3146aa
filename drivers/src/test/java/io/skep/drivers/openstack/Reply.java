package io.skep.drivers.openstack;

import java.util.Map;

/** A response from a mock OpenStack service. An empty map means that the response has no body. */
record Reply(int status, Map<String, ?> body) {

    static Reply of(int status, String name, Object value) {
        return new Reply(status, Map.of(name, value));
    }

    static Reply nothing(int status) {
        return new Reply(status, Map.of());
    }

    /** An error response, thrown from wherever the mock detects the error. */
    @SuppressWarnings("serial") // never serialized
    static final class Refusal extends RuntimeException {
        final transient Reply reply;

        private Refusal(Reply reply) {
            super(reply.toString());
            this.reply = reply;
        }
    }

    /** Returns an error in Nova's format: one object, named after the kind of fault. */
    static Refusal nova(int status, String fault, String message) {
        return new Refusal(of(status, fault, Map.of("code", status, "message", message)));
    }

    /** Returns an error in Neutron's format. */
    static Refusal neutron(int status, String type, String message) {
        return new Refusal(of(status, "NeutronError", Map.of("type", type, "message", message, "detail", "")));
    }

    /** Returns an error in Keystone's format. */
    static Refusal keystone(int status, String title, String message) {
        return new Refusal(of(status, "error", Map.of("code", status, "title", title, "message", message)));
    }
}
