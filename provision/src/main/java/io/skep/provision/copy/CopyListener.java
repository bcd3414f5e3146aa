package io.skep.provision.copy;

/** Receives the progress of a copy, one file at a time. */
public interface CopyListener {
    /** Reports that a file of {@code bytes} bytes is about to be copied. */
    void started(CopyLocation from, CopyLocation to, long bytes);

    /** Reports how many bytes of the current file have been copied so far. */
    void copied(long bytes);

    /** Reports that the current file has been copied completely. */
    void finished(long bytes);
}
