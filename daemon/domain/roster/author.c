#include "roster/author.h"

#define RESERVED(name)              \
        {                           \
                name, name "-staff" \
        }

const ReservedId RESERVED_IDS[RESERVED_ID_COUNT] = {
        RESERVED(AUTHOR_ADMINISTRATOR), RESERVED(AUTHOR_CALENDAR), RESERVED(AUTHOR_CLOCK),  RESERVED(AUTHOR_COOLDOWN),
        RESERVED(AUTHOR_CUSTOMER),      RESERVED(AUTHOR_POLICY),   RESERVED(AUTHOR_ROSTER), RESERVED(AUTHOR_SURVEY),
};

Text id_avoid_reserved(Text id)
{
        for (size_t i = 0; i < RESERVED_ID_COUNT; i++)
                if (text_is(id, RESERVED_IDS[i].author))
                        return text_from(RESERVED_IDS[i].replacement);
        return id;
}

bool id_is_reserved(Text id)
{
        return !text_equal(id_avoid_reserved(id), id);
}
