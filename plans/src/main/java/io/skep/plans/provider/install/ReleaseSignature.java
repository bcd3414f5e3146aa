package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/** Checks the detached OpenPGP signature of a release's checksum file. As in OpenTofu, an expired key still counts. */
final class ReleaseSignature {

    private ReleaseSignature() {}

    /**
     * Returns the ID of the key that signed the document.
     *
     * @throws UserError if none of the keys did
     */
    static String verify(ProviderRelease release, byte[] document, byte[] signature, List<String> armoredKeys) {
        String reason = "it was not made with a key that the registry lists";
        // A key that cannot be read must not hide the next one.
        for (String armored : armoredKeys) {
            try {
                for (PGPPublicKeyRing ring : read(armored.getBytes(StandardCharsets.UTF_8), PGPPublicKeyRing.class)) {
                    for (PGPSignature each :
                            read(signature, PGPSignatureList.class).getFirst()) {
                        PGPPublicKey key = ring.getPublicKey(each.getKeyID());
                        if (key == null) {
                            continue;
                        }
                        if (key.hasRevocation() || ring.getPublicKey().hasRevocation()) {
                            reason = "its key is revoked";
                        } else if (signs(each, key, document)) {
                            return HexFormat.of()
                                    .withUpperCase()
                                    .toHexDigits(ring.getPublicKey().getKeyID());
                        } else {
                            reason = "it does not match the release's checksum file";
                        }
                    }
                }
            } catch (IOException | PGPException | RuntimeException e) {
                // Bouncy Castle reports malformed packets with several unchecked exceptions.
                reason = "the signature or its key cannot be read (" + e.getMessage() + ")";
            }
        }
        throw new UserError(
                "The signature of provider " + release + " is invalid: " + reason + ".",
                NextStep.manual("Report this to the provider's authors, and require another version meanwhile."));
    }

    private static boolean signs(PGPSignature signature, PGPPublicKey key, byte[] document) throws PGPException {
        signature.init(new BcPGPContentVerifierBuilderProvider(), key);
        signature.update(document);
        return signature.getSignatureType() <= PGPSignature.CANONICAL_TEXT_DOCUMENT && signature.verify();
    }

    private static <T> List<T> read(byte[] bytes, Class<T> type) throws IOException {
        List<T> objects = new ArrayList<>();
        for (Object object : new BcPGPObjectFactory(PGPUtil.getDecoderStream(new ByteArrayInputStream(bytes)))) {
            if (type.isInstance(object)) {
                objects.add(type.cast(object));
            }
        }
        if (objects.isEmpty()) {
            throw new IOException("not OpenPGP data");
        }
        return objects;
    }
}
