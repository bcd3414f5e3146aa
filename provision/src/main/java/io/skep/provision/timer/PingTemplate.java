package io.skep.provision.timer;

import io.skep.plans.remote.Scripts;

/**
 * The shell code of a timer that may ping. Without a ping, it has no trace of one.
 *
 * @param template has the line {@code __PING__} where the outcome of a run is known
 * @param call the line that takes its place, and calls {@code send_ping} with that outcome
 */
record PingTemplate(String template, String call) {
    private static final String SLOT = "__PING__\n";
    private static final String SEND_PING = Scripts.load(PingTemplate.class, "ping.sh");

    String render(boolean pings) {
        return pings ? SEND_PING + template.replace(SLOT, call + "\n") : template.replace(SLOT, "");
    }
}
