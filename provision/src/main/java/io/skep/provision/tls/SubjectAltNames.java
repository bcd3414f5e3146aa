package io.skep.provision.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** Normalizes and validates the subject alternative names of a server certificate: host names and IP addresses. */
public final class SubjectAltNames {

    private static final int DNS_NAME_TAG = 2;
    private static final int IP_ADDRESS_TAG = 7;

    private SubjectAltNames() {}

    /** Returns the names in canonical form, without duplicates and blanks. */
    public static SortedSet<String> normalize(Collection<String> rawNames) {
        TreeSet<String> names = new TreeSet<>();
        rawNames.stream()
                .filter(entry -> !entry.isBlank())
                .map(SubjectAltNames::canonicalize)
                .forEach(names::add);
        return names;
    }

    /** Returns whether a name is an IP address. */
    public static boolean isAddress(String name) {
        try {
            InetAddress.ofLiteral(name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns whether a name is allowed in a certificate: an IP address, or a host name that may start with {@code *.}.
     */
    public static boolean isValid(String name) {
        return isAddress(name)
                || name.matches("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_-]+)*\\.?");
    }

    /** Returns the names in a certificate, in canonical form. */
    static SortedSet<String> fromCertificate(X509Certificate certificate) {
        TreeSet<String> names = new TreeSet<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                for (List<?> entry : alternatives) {
                    if (entry.getFirst() instanceof Integer tag
                            && (tag == DNS_NAME_TAG || tag == IP_ADDRESS_TAG)
                            && entry.getLast() instanceof String name) {
                        names.add(canonicalize(name));
                    }
                }
            }
        } catch (CertificateParsingException e) {
            return new TreeSet<>();
        }
        return names;
    }

    private static String canonicalize(String name) {
        return isAddress(name)
                ? InetAddress.ofLiteral(name).getHostAddress().replaceFirst("%.*", "")
                : name.toLowerCase(Locale.ROOT);
    }
}
