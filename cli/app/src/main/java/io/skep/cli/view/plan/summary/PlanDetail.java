package io.skep.cli.view.plan.summary;

/** The level of detail in which a plan is rendered. */
public enum PlanDetail {
    /**
     * The changes of what the user wrote, and identical ones only once. As text, what is created is shown as the user wrote it, and
     * what is destroyed by the values that identify it.
     */
    SHORT,
    /** Every change with its attributes. */
    FULL,
    /** One line for each change, with the names of the changed attributes. */
    CONCISE,
    /** One line for each change, nested under the resource that it depends on. */
    TREE,
    /** The number of changes in each resource group, and the resources to destroy. */
    SUMMARY;

    /** Returns whether the values of attributes are shown. */
    public boolean showsAttributes() {
        return this == SHORT || this == FULL;
    }
}
