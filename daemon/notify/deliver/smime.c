#include "deliver/smime.h"

#include <openssl/cms.h>
#include <openssl/err.h>

Text smime_signed_content(Text der, Arena *arena)
{
        const unsigned char *bytes = (const unsigned char *)der.data;
        CMS_ContentInfo *cms = der.len > 0 ? d2i_CMS_ContentInfo(NULL, &bytes, (long)der.len) : NULL;
        const bool is_signed = cms && OBJ_obj2nid(CMS_get0_type(cms)) == NID_pkcs7_signed;
        ASN1_OCTET_STRING *const *content = is_signed ? CMS_get0_content(cms) : NULL;

        Text entity = TEXT_NONE;
        if (content && *content) {
                const char *data = (const char *)ASN1_STRING_get0_data(*content);
                entity = arena_text(arena, (Text){ data, (size_t)ASN1_STRING_length(*content) });
        }
        CMS_ContentInfo_free(cms);
        ERR_clear_error(); /* libcurl would report what remains as its own error. */
        return entity;
}
