#include "base/heap.h"

static void *item_at(const Heap *heap, size_t i)
{
        return heap->items + i * heap->item_bytes;
}

static bool is_before(const HeapKey *a, const HeapKey *b)
{
        return a->at.us != b->at.us ? a->at.us < b->at.us : a->number < b->number;
}

void heap_push(Heap *heap, const void *item)
{
        heap->items = arena_grow(heap->arena, heap->items, heap->count, &heap->capacity, heap->item_bytes);
        size_t i = heap->count++;
        for (; i > 0 && is_before(item, item_at(heap, (i - 1) / 2)); i = (i - 1) / 2)
                memcpy(item_at(heap, i), item_at(heap, (i - 1) / 2), heap->item_bytes);
        memcpy(item_at(heap, i), item, heap->item_bytes);
}

void heap_pop(Heap *heap, void *ret)
{
        must(heap->count > 0);
        memcpy(ret, heap->items, heap->item_bytes);
        const void *last = item_at(heap, --heap->count);
        size_t i = 0;
        for (size_t child = 1; child < heap->count; i = child, child = 2 * i + 1) {
                child += child + 1 < heap->count && is_before(item_at(heap, child + 1), item_at(heap, child));
                if (!is_before(item_at(heap, child), last))
                        break;
                memcpy(item_at(heap, i), item_at(heap, child), heap->item_bytes);
        }
        memmove(item_at(heap, i), last, heap->item_bytes);
}

HeapKey heap_next(const Heap *heap)
{
        must(heap->count > 0);
        return *(const HeapKey *)item_at(heap, 0);
}

WallTime heap_next_at(const Heap *heap)
{
        return heap->count > 0 ? heap_next(heap).at : WALL_NEVER;
}
