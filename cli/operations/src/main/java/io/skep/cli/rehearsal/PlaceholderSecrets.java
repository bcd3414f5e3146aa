package io.skep.cli.rehearsal;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.build.ImageSchema;
import io.skep.swarm.image.build.ImageType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces secrets and sensitive values. Equal values get the same placeholder and different values get different ones,
 * so a rotation is a change on the copy too.
 */
final class PlaceholderSecrets {
    private final PendingChange change;
    private final CopyDifferences differences;
    private final SecretDigest digests;
    private final Map<String, Integer> numbersByDigest = new HashMap<>();

    PlaceholderSecrets(PendingChange change, CopyDifferences differences) {
        this.change = change;
        this.differences = differences;
        this.digests = new SecretDigest(change.state().lineage());
    }

    Resource replaceIn(Resource resource) {
        Address address = resource.address();
        Entries spec = resource.spec();
        if (address.is(Kinds.SECRET)) {
            Value content = Stream.of("value", "base64", "driver", "unknown")
                    .map(spec::get)
                    .filter(value -> !(value instanceof Value.Nothing))
                    .findFirst()
                    .orElse(Value.NOTHING);
            spec = Entries.NONE.with("labels", spec.get("labels")).with("value", text(digest(content)));
        }
        Resource configured = change.topology().resources().getOrDefault(address, resource);
        Resource result = resource.withSpec((Entries) replace(spec, configured.spec()));
        // A build needs its real secrets. It runs on this machine, and the image does not keep them.
        // A provider's secret would be stored in full, though, and the copy's state is not encrypted.
        Value buildSecrets = address.kind().equals(ImageType.KIND) ? spec.get(ImageSchema.SECRETS) : Value.NOTHING;
        if (!(buildSecrets instanceof Value.Nothing) && !StoredSecret.isIn(change.resolve(buildSecrets))) {
            result = result.withSpec(result.spec().with(ImageSchema.SECRETS, change.resolve(buildSecrets)));
        }
        if (!result.equals(resource)) {
            differences.add(address, "Secrets and sensitive values are placeholders.");
        }
        return result;
    }

    /** The state does not record whether a sensitive value is a list or a map, so {@code configured} supplies that. */
    private Value replace(Value value, Value configured) {
        Value shape = Values.revealed(configured);
        return switch (value) {
            // A service does not start with a placeholder for its settings.
            case Value.Secret secret
            when MountedFiles.pathOf(secret).isPresent() || OutsideSecrets.isOutside(secret) -> secret;
            case Value.Secret secret -> placeholder(digest(value), secret.inner());
            case Value.Masked _ -> placeholder(digest(value), shape);
            case Value.Later _
            when isSensitive(value) || OpaqueValues.containsSecret(change.resolve(value)) -> text(digest(value));
            case Entries _, Value.Items _ -> Parts.mapAlong(value, shape, this::replace);
            default -> value;
        };
    }

    private static boolean isSensitive(Value value) {
        return switch (value) {
            case Value.Later later ->
                later.source().expression().contains("sensitive(")
                        || isSensitive(later.source().captured());
            case Entries entries -> entries.entries().values().stream().anyMatch(PlaceholderSecrets::isSensitive);
            case Value.Items(List<Value> items) -> items.stream().anyMatch(PlaceholderSecrets::isSensitive);
            default -> OpaqueValues.containsSecret(value);
        };
    }

    private Value placeholder(String digest, Value shape) {
        return switch (Values.revealed(shape)) {
            case Entries entries -> Parts.mapEntries(entries, (key, inner) -> placeholder(digest + "." + key, inner));
            case Value.Items(List<Value> items) ->
                Parts.mapItems(items, (index, element) -> placeholder(digest + "." + index, element));
            case Value.Unique _ -> new Value.Items(List.of(text(digest)));
            case Value.Numeric _ -> Values.number(number(digest));
            case Value.Bool _ -> Values.bool(false);
            default -> text(digest);
        };
    }

    private String digest(Value value) {
        return digests.of(Values.revealed(change.resolve(value)));
    }

    /** Sixteen letters and digits are valid base64 too. */
    private Value text(String digest) {
        return Values.text(String.format(Locale.ROOT, "placeholder%05d", number(digest)));
    }

    private int number(String digest) {
        int next = numbersByDigest.size() + 1;
        return numbersByDigest.computeIfAbsent(digest, _ -> next);
    }
}
