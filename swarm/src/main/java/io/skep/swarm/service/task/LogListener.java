package io.skep.swarm.service.task;

/** Receives log lines and notices. */
public interface LogListener {
    void onLine(LogEntry entry);

    /** Receives a notice about the stream itself, such as a message from the engine or a lost connection. */
    void onNotice(String text);
}
