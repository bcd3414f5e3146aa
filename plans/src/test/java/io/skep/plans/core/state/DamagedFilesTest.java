package io.skep.plans.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.skep.plans.core.apply.CoreFixture;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.store.JournalCodec;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.failure.UserError;
import io.skep.plans.soak.Soak;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes stored files. A damaged file must either parse to its original content or be rejected with a message. If its
 * checksum was forged to match, it may parse to anything that can be serialized again, or be rejected. The timeout
 * turns a hang into a failure.
 */
@Tag("soak")
@Timeout(value = 1, unit = TimeUnit.HOURS, threadMode = ThreadMode.SEPARATE_THREAD)
class DamagedFilesTest {
    private static final int SMALL_FILES = Soak.size(8_500, 425_000);
    private static final int PLANS = Soak.size(3_000, 150_000);

    private final Random random = new Random(Soak.seed());
    private final StateCodec codec = new StateCodec(CoreFixture.TYPES);
    private final StoredJson json = new StoredJson(new SecretDigest("seed"), CoreFixture.TYPES);

    @TempDir
    Path directory;

    private static byte[] fixture(String name) {
        try (InputStream fixture = DamagedFilesTest.class.getResourceAsStream("/io/skep/plans/state/" + name)) {
            return fixture.readAllBytes();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void a_damaged_snapshot_is_rejected_or_unchanged() {
        for (String version : List.of("version1/state.json", "version2/state/state-1.json")) {
            byte[] original = fixture(version);
            String before = json.toJson(codec.snapshot(original, "it"));
            assertRejectedOrUnchanged(
                    original, before, bytes -> json.toJson(codec.snapshot(bytes, "it")), version, SMALL_FILES / 2);
        }
    }

    @Test
    void a_damaged_journal_is_rejected_or_a_prefix_of_the_original() {
        for (String version : List.of("version1/journal.jsonl", "version2/state/journal-2.jsonl")) {
            byte[] original = fixture(version);
            List<JournalCodec.Line> before =
                    codec.journal("").read(original, "it").lines();
            for (int attempt = 0; attempt < SMALL_FILES / 2; attempt++) {
                byte[] damaged = damage(original, version.startsWith("version1"));
                try {
                    JournalCodec.Content after = codec.journal("").read(damaged, "it");
                    boolean cut = after.lines().size() < before.size();
                    if (!before.subList(0, after.lines().size()).equals(after.lines())
                            || (cut && !after.truncated() && !isEveryLineParsed(damaged, after))) {
                        fail(
                                "journal changed silently, seed %d, try %d of %s:%n%s",
                                Soak.seed(), attempt, version, excerpt(damaged));
                    }
                } catch (UserError e) {
                    assertThat(e.getMessage()).contains("it");
                } catch (RuntimeException | StackOverflowError | OutOfMemoryError crash) {
                    fail(
                            "crash, seed %d, try %d of %s:%n%s"
                                    .formatted(Soak.seed(), attempt, version, excerpt(damaged)),
                            crash);
                }
            }
        }
        Soak.report(SMALL_FILES + " damaged journals, 0 crashes, 0 silent changes");
    }

    /**
     * Returns whether every line was parsed. A journal that is truncated between two lines is indistinguishable from a
     * shorter one.
     */
    private static boolean isEveryLineParsed(byte[] bytes, JournalCodec.Content content) {
        return new String(bytes, StandardCharsets.UTF_8).split("\n").length
                <= Math.max(1, content.lines().size());
    }

    @Test
    void a_damaged_plan_is_rejected_or_unchanged() throws Exception {
        Path file = directory.resolve("it");
        for (String version : List.of("version1/saved.plan", "version2/saved.plan")) {
            byte[] original = fixture(version);
            Files.write(file, original);
            String before = json.toJson(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE));
            assertRejectedOrUnchanged(original, before, this::readPlan, version, PLANS / 2);
        }
    }

    private String readPlan(byte[] bytes) {
        try {
            Path file = directory.resolve("it");
            Files.write(file, bytes);
            return json.toJson(PlanFile.read(file, CoreFixture.TYPES, StateEncryption.NONE));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private interface Reader {
        String read(byte[] bytes);
    }

    private void assertRejectedOrUnchanged(
            byte[] original, String before, Reader reader, String version, int attempts) {
        for (int attempt = 0; attempt < attempts; attempt++) {
            boolean forged = random.nextInt(4) == 0;
            byte[] damaged = forged ? forge(original) : damage(original, false);
            try {
                String after = reader.read(damaged);
                if (!forged && !after.equals(before)) {
                    fail(
                            "content changed silently, seed %d, try %d of %s:%n%s",
                            Soak.seed(), attempt, version, excerpt(damaged));
                }
            } catch (UserError e) {
                assertThat(e.getMessage()).contains("it");
            } catch (RuntimeException | StackOverflowError | OutOfMemoryError crash) {
                fail(
                        "crash, seed %d, try %d of %s:%n%s".formatted(Soak.seed(), attempt, version, excerpt(damaged)),
                        crash);
            }
        }
        Soak.report(attempts + " damaged files like " + version + ", 0 crashes, 0 silent changes");
    }

    private static String excerpt(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.substring(0, Math.min(text.length(), 4_000));
    }

    /** Damages the content and adds a matching format 2 checksum. */
    private byte[] forge(byte[] original) {
        String text = new String(damage(original, false), StandardCharsets.UTF_8);
        try {
            var document = (tools.jackson.databind.node.ObjectNode) json.parse(text);
            String content = document.has("plan") ? "plan" : "state";
            String checksumInput =
                    "{\"format_version\":2,\"" + content + "\":" + json.toJson(document.path(content)) + "}";
            document.put("format_version", 2);
            document.put("checksum", "sha256:" + sha256(checksumInput));
            return json.toJson(document).getBytes(StandardCharsets.UTF_8);
        } catch (RuntimeException unparsable) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(java.security.MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (java.security.GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] damage(byte[] original, boolean keepLineOrder) {
        byte[] bytes = original.clone();
        int times = 1 + random.nextInt(3);
        for (int time = 0; time < times && bytes.length > 2; time++) {
            bytes = mutations(keepLineOrder)
                    .get(random.nextInt(mutations(keepLineOrder).size()))
                    .apply(bytes);
        }
        return bytes;
    }

    /**
     * Returns the possible mutations. Journal format 1 cannot detect duplicated or moved lines, so those can be
     * excluded.
     */
    private List<UnaryOperator<byte[]>> mutations(boolean keepLineOrder) {
        UnaryOperator<byte[]> identity = bytes -> bytes;
        return List.of(
                this::flipBit,
                this::flipBit,
                this::truncate,
                this::overwriteRange,
                keepLineOrder ? identity : this::duplicateRange,
                keepLineOrder ? identity : this::splice,
                this::insertToken);
    }

    private byte[] flipBit(byte[] bytes) {
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        return bytes;
    }

    private byte[] truncate(byte[] bytes) {
        return Arrays.copyOf(bytes, random.nextInt(bytes.length));
    }

    private byte[] overwriteRange(byte[] bytes) {
        int offset = random.nextInt(bytes.length);
        int end = Math.min(bytes.length, offset + random.nextInt(64));
        byte filler = (byte) "\0[{\"9\u00ff".charAt(random.nextInt(6));
        Arrays.fill(bytes, offset, end, filler);
        return bytes;
    }

    private byte[] duplicateRange(byte[] bytes) {
        int offset = random.nextInt(bytes.length);
        int length = random.nextInt(bytes.length - offset);
        return concat(Arrays.copyOf(bytes, offset + length), Arrays.copyOfRange(bytes, offset, bytes.length));
    }

    private byte[] splice(byte[] bytes) {
        int first = random.nextInt(bytes.length);
        int second = random.nextInt(bytes.length);
        return concat(Arrays.copyOf(bytes, first), Arrays.copyOfRange(bytes, second, bytes.length));
    }

    private byte[] insertToken(byte[] bytes) {
        List<String> tokens =
                List.of("1E999999999", "-1", "null", "[[[[[[[[[[", "{\"a\":", "\\u0000", "9".repeat(400), "\ufeff");
        byte[] token = tokens.get(random.nextInt(tokens.size())).getBytes(StandardCharsets.UTF_8);
        int offset = random.nextInt(bytes.length);
        return concat(
                concat(Arrays.copyOf(bytes, offset), token),
                Arrays.copyOfRange(bytes, Math.min(bytes.length, offset + random.nextInt(8)), bytes.length));
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] result = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, result, first.length, second.length);
        return result;
    }
}
