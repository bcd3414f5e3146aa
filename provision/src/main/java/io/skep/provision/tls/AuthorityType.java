package io.skep.provision.tls;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The kind {@code tls}: the authority of a topology's certificates, whose keys are on the machine that runs skep. */
public final class AuthorityType implements ResourceType {

    /** The kind in addresses. */
    public static final String KIND = "tls";

    /** What may change of it without a change of who is trusted. */
    private static final Set<String> UNTOUCHED = Set.of(
            AuthoritySpec.VALID,
            AuthoritySpec.OVERLAP,
            AuthoritySpec.SERVERS,
            AuthoritySpec.CA + "." + AuthoritySpec.KEY);

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return AuthoritySpec.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(CertificateAuthority.CERTIFICATE, CertificateAuthority.BUNDLE, CertificateAuthority.EXPIRES);
    }

    /** One that is recorded is there, also where this machine does not have its keys: then nothing can be signed here. */
    @Override
    public Observed look(ReadContext window, RefreshTarget target) {
        Optional<CertificateAuthority> authority = CertificateAuthority.of(window, target.outputs());
        return authority.isEmpty()
                ? new Observed.Absent()
                : new Observed.Present(
                        new ObservedAuthority(authority.get(), target, window.now()).values(),
                        authority.get().outputs());
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.NoOp _, Change.Forget _ -> List.of();
            case Change.Create create -> List.of(new CreateAuthority(create.address(), create.after()));
            case Change.Update update -> List.of(new CreateAuthority(update.address(), update.after()));
            case Change.Delete delete -> List.of(new RemoveAuthority(delete.address()));
            case Change.Replace replace -> {
                List<Step> both = new ArrayList<>();
                both.add(new RemoveAuthority(replace.address()));
                both.add(new CreateAuthority(replace.address(), replace.after()));
                yield both;
            }
        };
    }

    /** Whether a change of the authority changes who is trusted: then every certificate has to follow. */
    public static boolean changesTrust(Change change) {
        return switch (change) {
            case Change.Update update ->
                update.differences().stream().map(Difference::path).anyMatch(path -> !UNTOUCHED.contains(path));
            case Change.Create _, Change.Replace _ -> true;
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    /** Whether it can sign once a change is carried out. */
    static boolean signs(Observed seen, Change change) {
        boolean here = !(seen instanceof Observed.Present(Entries values, Entries _))
                || Values.boolOf(values, AuthoritySpec.SIGNS).orElse(true);
        boolean keyComes = change instanceof Change.Update update
                && update.differences().stream()
                        .map(Difference::path)
                        .anyMatch((AuthoritySpec.CA + "." + AuthoritySpec.KEY)::equals);
        return here || keyComes || remakes(change);
    }

    private static boolean remakes(Change change) {
        return switch (change) {
            case Change.Create _, Change.Replace _ -> true;
            case Change.Update update ->
                update.differences().stream()
                        .anyMatch(each -> !UNTOUCHED.contains(each.path())
                                && !each.before().equals(ObservedAuthority.SETTLED));
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of("MakeAuthority", CreateAuthority.class, "RemoveAuthority", RemoveAuthority.class);
    }
}
