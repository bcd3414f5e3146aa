package io.skep.plans.backends.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * One page of a ListObjectsV2 response.
 *
 * @param continuationToken the token for requesting the next page; empty on the last page
 */
record S3Listing(List<String> keys, Optional<String> continuationToken) {
    S3Listing {
        keys = List.copyOf(keys);
    }

    static S3Listing parse(byte[] xml) throws IOException {
        List<String> tokens = elementTexts(xml, "NextContinuationToken");
        return new S3Listing(elementTexts(xml, "Key"), tokens.stream().findFirst());
    }

    /** Returns the error code in a response, such as {@code NoSuchBucket}, or an empty string if there is none. */
    static String errorCode(byte[] body) {
        try {
            return elementTexts(body, "Code").stream().findFirst().orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    private static List<String> elementTexts(byte[] xml, String element) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        List<String> texts = new ArrayList<>();
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(xml));
            while (reader.hasNext()) {
                if (reader.next() == XMLStreamConstants.START_ELEMENT
                        && reader.getLocalName().equals(element)) {
                    texts.add(reader.getElementText());
                }
            }
        } catch (XMLStreamException e) {
            throw new IOException("the response is not valid XML", e);
        }
        return texts;
    }
}
