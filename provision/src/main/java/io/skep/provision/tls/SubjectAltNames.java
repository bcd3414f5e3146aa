package io.skep.provision.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** The names of a server in its certificate: host names and IP addresses, each written in one way. */
public final class SubjectAltNames {

    private static final int HOST_NAME = 2;
    private static final int ADDRESS = 7;

    private SubjectAltNames() {}

    /** The same names, each once and in the way certificates are read; what is empty is left out. */
    public static SortedSet<String> of(Collection<String> written) {
        TreeSet<String> names = new TreeSet<>();
        written.stream().filter(each -> !each.isBlank()).map(SubjectAltNames::plain).forEach(names::add);
        return names;
    }

    /** Whether a name is an IP address. */
    public static boolean isAddress(String name) {
        try {
            InetAddress.ofLiteral(name);
            return true;
        } catch (IllegalArgumentException hostName) {
            return false;
        }
    }

    /** Whether a name can stand in a certificate: an IP address, or a host name, which may begin with {@code *.}. */
    public static boolean fits(String name) {
        return isAddress(name)
                || name.matches("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_-]+)*\\.?");
    }

    /** Those a certificate has. */
    static SortedSet<String> in(X509Certificate certificate) {
        TreeSet<String> names = new TreeSet<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                for (List<?> each : alternatives) {
                    if (each.getFirst() instanceof Integer kind
                            && (kind == HOST_NAME || kind == ADDRESS)
                            && each.getLast() instanceof String name) {
                        names.add(plain(name));
                    }
                }
            }
        } catch (CertificateParsingException broken) {
            return new TreeSet<>();
        }
        return names;
    }

    private static String plain(String name) {
        return isAddress(name)
                ? InetAddress.ofLiteral(name).getHostAddress().replaceFirst("%.*", "")
                : name.toLowerCase(Locale.ROOT);
    }
}
