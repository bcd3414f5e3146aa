package io.skep.provision.doctor;

import java.util.Optional;

/** Whether a port of one host is reached from another. */
public record Wire(String from, String to, SwarmPort port, State state) {

    /** What the probe found. */
    public enum State {
        /** What was sent came in there. */
        OPEN,
        /** It did not, though somebody watched for it. */
        BLOCKED,
        /** Nobody could watch there. */
        UNKNOWN
    }

    /** What is to be said of it; empty where it is open. */
    public Optional<Finding> finding() {
        String what = port + " is not reached from " + from;
        return switch (state) {
            case OPEN -> Optional.empty();
            case BLOCKED ->
                Optional.of(new Finding(
                        true,
                        "port",
                        to,
                        what,
                        "Open it in the firewalls between them and on " + to
                                + " (iptables -L INPUT, the cloud's security group)"));
            case UNKNOWN ->
                Optional.of(new Finding(
                        false,
                        "port",
                        to,
                        "it is not known whether " + what,
                        "Watching for it takes root and perl on " + to + ", and knocking bash on " + from));
        };
    }
}
