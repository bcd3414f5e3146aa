package io.skep.provision.engine;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.ListenAddress;
import io.skep.provision.tls.SubjectAltNames;
import java.util.ArrayList;
import java.util.List;

/** What is wrong with the block {@code tls} of an engine beyond its schema. */
final class TlsValidator {

    private TlsValidator() {}

    static List<String> of(Entries spec) {
        List<String> problems = new ArrayList<>();
        if (!(spec.get(EngineSpec.TLS) instanceof Entries tls)) {
            return problems;
        }
        if (tls.get(EngineSpec.LISTEN) instanceof Value.Nothing) {
            problems.add(
                    "tls does not say where the engine is to listen; write listen = \"0.0.0.0:2376\", or one address of the host");
        }
        Values.textOf(tls, EngineSpec.LISTEN)
                .filter(listen -> ListenAddress.of(listen).isEmpty())
                .ifPresent(listen -> problems.add("tls.listen is \"" + listen
                        + "\"; it must be an IP address of the host, with or without a port: \"10.0.0.5:2376\", or"
                        + " \"0.0.0.0\" for all its addresses"));
        Values.textsOf(tls, EngineSpec.SANS).stream()
                .filter(name -> !SubjectAltNames.fits(name))
                .forEach(name ->
                        problems.add("tls.sans has \"" + name + "\", which is neither a host name nor an IP address"));
        Values.entriesOf(spec, "options").entries().keySet().stream()
                .filter(DaemonSettings::aboutTls)
                .forEach(option -> problems.add("options has \"" + option + "\" beside a tls block; keep one"));
        return problems;
    }
}
