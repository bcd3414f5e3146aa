package io.skep.plans.apply;

/** Whether the topology loads an image into the engines of swarm nodes, so that they need no registry for it. */
public enum PreloadStatus {
    /** At least one node gets the image from an archive or a bundle. */
    PRELOADED,
    NOT_PRELOADED,
    /** No archive has the image now, but the run builds an archive or learns its name, and that one may have it. */
    UNKNOWN
}
