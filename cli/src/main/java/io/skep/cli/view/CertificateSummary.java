package io.skep.cli.view;

import io.skep.cli.view.diff.StatusWording;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Summarizes the certificates in a refresh result: when they expire and which ones need attention. */
public record CertificateSummary(RefreshResult refresh) {

    private static final String VALID = "valid";
    private static final String CERTIFICATE = "certificate";
    private static final Set<String> STATUS_PATHS = Set.of(CERTIFICATE, "tls." + CERTIFICATE);
    static final Set<String> KINDS_WITH_CERTIFICATES = Set.of("tls", "client", "engine");
    private static final int DATE_LENGTH = 10;

    /** Returns whether any engine has a certificate. */
    boolean hasEngineCertificates() {
        return refresh.observed().keySet().stream()
                .anyMatch(address ->
                        address.kind().equals("engine") && !expiryDate(address).isEmpty());
    }

    /** Returns the date on which an engine's certificate expires, or an empty string if it has none. */
    String expiryDate(Address engine) {
        return expiry(refresh.context().outputs(engine))
                .map(CertificateSummary::toDate)
                .orElse("");
    }

    /** Returns the line that describes the certificate authority, or an empty string if there is none. */
    String authorityLine() {
        return refresh.observed().keySet().stream()
                .filter(address -> address.kind().equals("tls"))
                .findFirst()
                .flatMap(authority -> expiry(refresh.context().outputs(authority)))
                .map(expiry -> "Certificate authority: valid until " + toDate(expiry) + "\n")
                .orElse("");
    }

    /** Returns one message for each certificate that needs attention. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        refresh.observed()
                .forEach((address, observed) -> statusOf(address, observed)
                        .filter(status -> !status.equals(VALID))
                        .ifPresent(status -> problems.add(describe(address, status))));
        return problems;
    }

    /** Returns the certificate expiry time from a resource's outputs. */
    public static Optional<String> expiry(Entries outputs) {
        return Values.textOf(outputs, "certificate_expires").or(() -> Values.textOf(outputs, "expires"));
    }

    /** Returns the status of a resource's certificate, or empty if it has none. */
    static Optional<String> statusOf(Address address, Observed observed) {
        if (!KINDS_WITH_CERTIFICATES.contains(address.kind())
                || !(observed instanceof Observed.Present(Entries values, Entries _))) {
            return Optional.empty();
        }
        return Values.textOf(address.kind().equals("engine") ? Values.entriesOf(values, "tls") : values, CERTIFICATE);
    }

    /** Returns the message for a status. */
    private static String describe(Address address, String status) {
        String subject = switch (address.kind()) {
            case "engine" -> "The certificate of the engine on " + address.label();
            case "client" -> "The certificate of client " + address.name();
            default -> "The certificate authority";
        };
        boolean startsWithVerb = status.matches("(ends|expired|lacks|trusts) .*");
        String statusPhrase = address.kind().equals("tls") && !startsWithVerb
                ? ": " + status
                : startsWithVerb ? " " + status.replaceFirst("^lacks ", "is missing ") : " is " + status;
        return subject + StatusWording.reword(statusPhrase) + ". Run `skep apply` to fix it.";
    }

    /**
     * Returns whether a change affects only the certificate status, as when a certificate nears its expiry. No user
     * caused such a change, so it is reported separately from drift.
     */
    public static boolean isStatusOnlyChange(Change change) {
        return change instanceof Change.Update update
                && KINDS_WITH_CERTIFICATES.contains(update.address().kind())
                && update.differences().stream().allMatch(difference -> STATUS_PATHS.contains(difference.path()));
    }

    private static String toDate(String timestamp) {
        return timestamp.length() > DATE_LENGTH ? timestamp.substring(0, DATE_LENGTH) : timestamp;
    }
}
