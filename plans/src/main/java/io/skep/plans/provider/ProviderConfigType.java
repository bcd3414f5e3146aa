package io.skep.plans.provider;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/** A {@code provider} block. It never has a change: the state just follows the topology. */
final class ProviderConfigType extends ProviderType {
    @Override
    public String kind() {
        return Kinds.PROVIDER;
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        return new Observed.Present(target.desired().orElse(target.spec()), Entries.NONE);
    }

    @Override
    public Decision decide(ReadContext context, Question question) {
        Change none = new Change.NoOp(question.address());
        if (StoredSecret.isIn(question.spec())
                && !context.service(Providers.class).canStoreSecrets()) {
            return Decision.of(
                    none,
                    List.of(
                            encryptionRequired(question.subject())
                                    .withHint(
                                            "A variable with sensitive = true needs no encryption here, because the state holds only its digest.")));
        }
        return Decision.of(none, List.of());
    }
}
