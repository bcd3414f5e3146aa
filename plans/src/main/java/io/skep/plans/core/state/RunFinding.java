package io.skep.plans.core.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * One thing that really happened during an apply, such as "container db on alpha restarted". The apply finds it by
 * reading the cluster before and after its steps. The history stores findings, so they never hold an attribute's value.
 *
 * @param name the name of the container, volume or service in Docker, the name of the host, or a resource's address
 * @param hosts the names of the hosts on which it happened
 * @param message all of this as a clause for the user
 */
public record RunFinding(
        Verdict verdict, Thing kind, String name, Happening event, List<String> hosts, String message) {

    /** How a finding relates to the plan, from the most pressing to the least. */
    public enum Verdict {
        /** The apply acted on it, and the impact did not say that this might happen. */
        @JsonProperty("unplanned")
        UNPLANNED,
        /** It should be in service, and is not. */
        @JsonProperty("unmet")
        UNMET,
        /** A loss that the apply did not get to, or held back after a failure. */
        @JsonProperty("held_back")
        HELD_BACK,
        /** It could not be read. */
        @JsonProperty("unread")
        UNREAD,
        /** The impact said that this might happen. */
        @JsonProperty("planned")
        PLANNED,
        /** It happened during the apply, with no sign that a step caused it. */
        @JsonProperty("unrelated")
        UNRELATED
    }

    /** What a finding is about. */
    public enum Thing {
        @JsonProperty("machine")
        MACHINE,
        @JsonProperty("engine")
        ENGINE,
        @JsonProperty("swarm")
        SWARM,
        @JsonProperty("node")
        NODE,
        @JsonProperty("service")
        SERVICE,
        @JsonProperty("container")
        CONTAINER,
        @JsonProperty("volume")
        VOLUME,
        @JsonProperty("resource")
        RESOURCE
    }

    /** What became of it. */
    public enum Happening {
        @JsonProperty("restarted")
        RESTARTED,
        @JsonProperty("moved")
        MOVED,
        @JsonProperty("stopped")
        STOPPED,
        @JsonProperty("disconnected")
        DISCONNECTED,
        @JsonProperty("removed")
        REMOVED,
        @JsonProperty("drained")
        DRAINED,
        @JsonProperty("down")
        DOWN,
        @JsonProperty("kept")
        KEPT,
        @JsonProperty("unknown")
        UNKNOWN
    }

    public RunFinding {
        hosts = List.copyOf(hosts);
    }

    /** Returns a finding about a host itself, or about its engine or its node. */
    public static RunFinding about(Address host, Verdict verdict, Thing kind, Happening event, String message) {
        return new RunFinding(verdict, kind, host.label(), event, List.of(host.label()), message);
    }

    public RunFinding withMessage(String other) {
        return new RunFinding(verdict, kind, name, event, hosts, other);
    }
}
