package io.skep.plans.hcl.diagnostic;

import java.util.List;

/**
 * The metadata of a warning: its ID, its risk, and the resources that it is about.
 *
 * @param id the stable name of this kind of warning, by which users look it up and accept it
 * @param resources the addresses of the resources that this occurrence is about. The block of any of them can accept it.
 * @param refuses whether this occurrence stops a run unless the user accepts it
 */
public record WarningTag(String id, Risk risk, List<String> resources, boolean refuses) {
    public WarningTag {
        resources = List.copyOf(resources);
    }

    /** Creates the tag of a warning that lets a run go on. */
    public WarningTag(String id, Risk risk, List<String> resources) {
        this(id, risk, resources, /* refuses= */ false);
    }

    /** Returns the tag of the same kind of warning about other resources. */
    public WarningTag about(List<String> otherResources) {
        return new WarningTag(id, risk, otherResources, refuses);
    }

    /** Returns {@code hazard} or {@code notice}. */
    public String category() {
        return risk.isHazard() ? "hazard" : "notice";
    }

    /** Returns the text that follows the warning's summary in every view, such as {@code [hazard: public-port]}. */
    public String label() {
        return "[" + category() + ": " + id + "]";
    }
}
