package io.skep.provision.audit;

/** What can be said of a host and one item of the benchmark. */
public enum ControlStatus {
    PASS("pass"),
    FAIL("fail"),
    /** The host has nothing that the item is about. */
    NOT_APPLICABLE("not applicable"),
    /** Only a person can tell. */
    BY_HAND("by hand");

    private final String words;

    ControlStatus(String words) {
        this.words = words;
    }

    /** As people read it. */
    public String words() {
        return words;
    }
}
