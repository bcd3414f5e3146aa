package io.skep.plans.core.store;

import io.skep.plans.core.format.DigestIndex;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;

/** Keeps the {@link DigestIndex} beside a state, so that every checkout has it. */
record StoredDigests(Backend backend, StateCodec codec) {
    private static final String NAME = "digests.json";

    /** Fewer digests than this are not worth a request to the backend. */
    private static final int MIN_SECRETS = 8;

    void recall(Collection<Resource> resources) {
        SortedMap<String, Value> secrets = DigestIndex.secretsIn(resources);
        if (secrets.size() >= MIN_SECRETS) {
            read().ifPresent(index -> index.recall(secrets));
        }
    }

    /** A plan leaves the index alone unless it lacks many digests, because the plan's values may never be applied. */
    void save(String lineage, Collection<Resource> resources, boolean isApplied, LockFence fence) {
        SortedMap<String, Value> secrets = DigestIndex.secretsIn(resources);
        if (secrets.size() < MIN_SECRETS) {
            return;
        }
        DigestIndex stored =
                read().filter(index -> index.lineage().equals(lineage)).orElseGet(() -> DigestIndex.empty(lineage));
        SortedMap<String, String> known = stored.knownDigests(secrets);
        long missing = known.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(stored.digests().get(entry.getKey())))
                .count();
        if (missing >= MIN_SECRETS || (isApplied && known.size() >= MIN_SECRETS && !known.equals(stored.digests()))) {
            byte[] content = codec.encodeDigests(stored.updatedWith(secrets));
            fence.checkHeld();
            backend.put(NAME, content);
        }
    }

    void reencrypt() {
        read().ifPresentOrElse(index -> backend.rewrite(NAME, codec.encodeDigests(index)), () -> backend.remove(NAME));
    }

    private Optional<DigestIndex> read() {
        Optional<byte[]> bytes = backend.read(NAME);
        try {
            return bytes.map(content -> codec.decodeDigests(content, NAME));
        } catch (UserError unreadable) {
            // The index holds nothing that cannot be computed again, and the next plan replaces it.
            return Optional.empty();
        }
    }
}
