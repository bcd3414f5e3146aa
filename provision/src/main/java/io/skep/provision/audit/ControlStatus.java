package io.skep.provision.audit;

/**
 * The status of one CIS control on one host. The constant names, in lower case, appear in the JSON output of {@code
 * skep audit}.
 */
public enum ControlStatus {
    PASS("pass"),
    FAIL("fail"),
    /** The host does not have what the control checks. */
    NOT_APPLICABLE("not applicable"),
    /** The control requires manual review. */
    BY_HAND("manual");

    private final String label;

    ControlStatus(String label) {
        this.label = label;
    }

    /** Returns the text shown in the audit report. */
    public String label() {
        return label;
    }
}
