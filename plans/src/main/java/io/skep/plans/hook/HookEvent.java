package io.skep.plans.hook;

import java.util.stream.Stream;

/** A moment at which hooks run. */
public enum HookEvent {
    AFTER_CREATE("after_create", "after %s is created"),
    AFTER_JOIN("after_join", "after %s joins"),
    BEFORE_DRAIN("before_drain", "before %s is drained"),
    AFTER_RETURN("after_return", "after %s returns");

    private final String keyword;
    private final String phrase;

    HookEvent(String keyword, String phrase) {
        this.keyword = keyword;
        this.phrase = phrase;
    }

    /** Returns the event with a keyword that the schema has accepted. */
    static HookEvent of(String keyword) {
        return Stream.of(values())
                .filter(event -> event.keyword.equals(keyword))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the name in topologies and saved plans. */
    public String keyword() {
        return keyword;
    }

    String describe(String host) {
        return phrase.replace("%s", host);
    }
}
