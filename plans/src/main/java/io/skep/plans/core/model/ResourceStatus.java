package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The status of the last change to a resource. States and plans store the constants by name. */
public enum ResourceStatus {
    /** The change is complete, and the resource matched its stored spec. */
    SETTLED,
    /** A create was started but has not completed. */
    @JsonProperty("MAKING")
    CREATING,
    /** An in-place update was started but has not completed. */
    CHANGING,
    /** A destroy was started but has not completed. */
    REMOVING
}
