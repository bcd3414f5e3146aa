package io.skep.cli.view.progress;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import java.util.List;
import java.util.Set;

/** What a user thinks of a step as working on: a host with its engine, node and settings, or a resource such as a service. */
record ProgressSubject(Address address) implements Comparable<ProgressSubject> {
    private static final int MAX_LISTED = 4;

    /** These have a line of their own even if a step runs on a host. They are shown in this order, after all other kinds. */
    private static final List<String> OWN_LINE = List.of(
            Kinds.HOST,
            Kinds.SWARM,
            Kinds.NETWORK,
            Kinds.SECRET,
            Kinds.CONFIG,
            Kinds.IMAGE,
            Kinds.VOLUME,
            Kinds.BACKUP,
            Kinds.SERVICE);

    private static final Set<String> NAMED_AFTER_HOST = Set.of(
            Kinds.ENGINE,
            Kinds.NODE,
            Kinds.FIREWALL,
            Kinds.SWARM_FIREWALL,
            Kinds.NODE_IMAGES,
            Kinds.JOB_TIMERS,
            "firewall_member");

    static ProgressSubject of(Step step) {
        Address address = step.address().withoutDeposedSuffix();
        if (NAMED_AFTER_HOST.contains(address.kind())) {
            return new ProgressSubject(address.host());
        }
        boolean isPartOfHost = step.target().is(Kinds.HOST) && !OWN_LINE.contains(address.kind());
        return new ProgressSubject(isPartOfHost ? step.target().withoutDeposedSuffix() : address);
    }

    /** Names subjects of one kind, such as {@code 23 hosts (a, b, c, d and 19 more)}. */
    static String describe(List<ProgressSubject> subjects) {
        if (subjects.size() == 1) {
            return subjects.getFirst().label();
        }
        String kind = subjects.getFirst().address().kind();
        return Wording.count(subjects.size(), OWN_LINE.contains(kind) ? kind : kind + " resource") + " ("
                + Wording.list(subjects.stream().map(ProgressSubject::name).toList(), MAX_LISTED) + ")";
    }

    boolean isHost() {
        return address.is(Kinds.HOST);
    }

    String name() {
        return ControlCharacters.escapeName(isHost() ? address.label() : address.dashedName());
    }

    String label() {
        return address.is(Kinds.SWARM) ? "swarm" : address.kind() + " " + name();
    }

    /** Returns a step's title without the host's name at its end, for a line that starts with the label. */
    String shorten(String title) {
        String place = " on " + address.label();
        return isHost() && title.endsWith(place) ? title.substring(0, title.length() - place.length()) : title;
    }

    @Override
    public int compareTo(ProgressSubject other) {
        int byKind = Integer.compare(OWN_LINE.indexOf(address.kind()), OWN_LINE.indexOf(other.address.kind()));
        return byKind != 0 ? byKind : address.compareTo(other.address);
    }
}
